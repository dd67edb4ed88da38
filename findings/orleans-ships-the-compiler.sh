#!/usr/bin/env bash
# Microsoft Orleans: a published program contains libraries of the C# compiler, larger than Orleans and never used.
#
# Program: NuGet package Microsoft.Orleans.Server 10.4.2 with the .NET 11 SDK.
#
# Behavior: Orleans generates code while a program is compiled, so what the generator needs should stay in the build.
# But the packages for run time depend on Microsoft.CodeAnalysis and Humanizer too, and "dotnet publish" puts them
# beside the program. Without them a silo starts as well.
#
# Why it matters: they are in each container image and each tool that uses Orleans, and scanners report vulnerabilities
# of a compiler for a service that compiles nothing.
#
# Output seen:
#   published: Humanizer.dll Microsoft.CodeAnalysis.Workspaces.dll Microsoft.CodeAnalysis.dll
#   larger than all libraries of Orleans: yes
#   published without them: none
#   a silo starts: yes
#
# Source: the dependencies in the package files (.nuspec) of Microsoft.Orleans.Runtime and its siblings.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > silo.csproj <<'PROJECT'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
    <SatelliteResourceLanguages>en</SatelliteResourceLanguages>
  </PropertyGroup>
  <ItemGroup><PackageReference Include="Microsoft.Orleans.Server" Version="[10.4.2]" /></ItemGroup>
  <ItemGroup Condition="'$(Small)' == 'true'">
    <PackageReference Include="Humanizer.Core" Version="2.14.1" ExcludeAssets="all" />
    <PackageReference Include="Microsoft.CodeAnalysis.Common" Version="5.0.0" ExcludeAssets="all" />
    <PackageReference Include="Microsoft.CodeAnalysis.Workspaces.Common" Version="5.0.0" ExcludeAssets="all" />
  </ItemGroup>
</Project>
PROJECT
cat > Program.cs <<'CODE'
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

using var host = Host.CreateDefaultBuilder()
    .UseOrleans(silo => silo.UseLocalhostClustering(28761, 28762))
    .ConfigureLogging(log => log.ClearProviders())
    .Build();
await host.StartAsync();
Console.WriteLine("yes");
await host.StopAsync();
CODE
publish() { # FOLDER SMALL
  dotnet publish silo.csproj -o "$1" -p:Small="$2" -v q --nologo >publish.log 2>&1 || { cat publish.log; exit 1; }
}
compiler() { # FOLDER: the names of the unused libraries in it
  find "$1" \( -name 'Microsoft.CodeAnalysis*.dll' -o -name 'Humanizer*.dll' \) -printf '%f\n' | LC_ALL=C sort | xargs
}
bytes() { # NAMES: the size of these files together
  find normal -name "$1" -printf '%s\n' | awk '{ sum += $1 } END { print sum }'
}

publish normal false
publish small true
without=$(compiler small)
larger=no
if (($(bytes 'Microsoft.CodeAnalysis*.dll') > $(bytes 'Orleans*.dll'))); then larger=yes; fi
{
  echo "published: $(compiler normal)"
  echo "larger than all libraries of Orleans: $larger"
  echo "published without them: ${without:-none}"
  echo "a silo starts: $(small/silo)"
} | tee seen.txt
diff - seen.txt <<'SEEN' || { echo "The behavior changed."; exit 1; }
published: Humanizer.dll Microsoft.CodeAnalysis.Workspaces.dll Microsoft.CodeAnalysis.dll
larger than all libraries of Orleans: yes
published without them: none
a silo starts: yes
SEEN
