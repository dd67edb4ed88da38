#!/usr/bin/env bash
# .NET 11.0.0: comparing an enum value with an empty nullable one throws, but only once the code has been optimized.
#
# Program: the runtimes 11.0.0 and 11.0.1 of .NET for Linux on x64, from their NuGet packages.
#
# Behavior: value.Equals(other) is false if "other" is a nullable enum without a value. The optimizing compiler of
# 11.0.0 reads the value of the boxed argument without a check for null. Unoptimized code is right, and so is
# Nullable.Equals. 11.0.1 no longer has the fault.
#
# Why it matters: a method is optimized after many calls. So short tests pass, and a server begins to fail after a while,
# at a line in which nothing can be null. The SDK 11.0.100 comes with that runtime.
#
# Output seen:
#   11.0.0: at first False, optimized NullReferenceException, Nullable.Equals False
#   11.0.1: at first False, optimized False, Nullable.Equals False
#
# Source: the machine code that DOTNET_JitDisasm prints for such a method.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > lab.csproj <<'PROJECT'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
</Project>
PROJECT
cat > Program.cs <<'CODE'
using System.Runtime.CompilerServices;

Console.WriteLine(
    $"{Environment.Version}: at first {Try(Plain)}, optimized {Try(Optimized)}, Nullable.Equals {Try(Safe)}");

static string Try(Func<DayOfWeek, DayOfWeek?, bool> compare)
{
    try
    {
        return compare(DayOfWeek.Monday, null).ToString();
    }
    catch (NullReferenceException error)
    {
        return error.GetType().Name;
    }
}

static bool Plain(DayOfWeek day, DayOfWeek? other) => day.Equals(other);

[MethodImpl(MethodImplOptions.AggressiveOptimization)]
static bool Optimized(DayOfWeek day, DayOfWeek? other) => day.Equals(other);

[MethodImpl(MethodImplOptions.AggressiveOptimization)]
static bool Safe(DayOfWeek day, DayOfWeek? other) => Nullable.Equals(day, other);
CODE
for version in 11.0.0 11.0.1; do
  dotnet publish lab.csproj -r linux-x64 --self-contained -p:RuntimeFrameworkVersion=$version -o $version -v q --nologo \
    >publish.log 2>&1 || { cat publish.log; exit 1; }
  $version/lab
done | tee seen.txt
diff - seen.txt <<'SEEN' || { echo "The behavior changed."; exit 1; }
11.0.0: at first False, optimized NullReferenceException, Nullable.Equals False
11.0.1: at first False, optimized False, Nullable.Equals False
SEEN
