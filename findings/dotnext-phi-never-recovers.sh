#!/usr/bin/env bash
# DotNext's phi accrual failure detector: one pause of 5 seconds, and the node stays failed however often it sends.
#
# Program: DotNext.Net.Cluster 6.12.2, type PhiAccrualFailureDetector, with its defaults (threshold 16).
#
# Behavior: a node sends a heartbeat each second. After 4 seconds of silence phi is 10.8 and the next heartbeats bring
# it back to 0.3. After 5 seconds it is 21.2, above the threshold. From then on the detector ignores heartbeats: a
# minute of perfect ones later phi is infinite. Only Reset() helps. The detector of Akka, which the source names as its
# model, leaves the long pause out of its statistics too, but it notes the time of each heartbeat and so recovers at
# once.
#
# Why it matters: a pause of some seconds (garbage collection, a moved virtual machine, a short network failure) is the
# usual false alarm. A cluster that only reads IsHealthy excludes one healthy node after the other for good.
#
# Output seen:
#   silent for 4 s: phi 10.8, after 60 more heartbeats 0.3
#   silent for 5 s: phi 21.2, after 60 more heartbeats Infinity
#
# Source: PhiAccrualFailureDetector.cs of the dotNext repository, function ReportHeartbeat.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > lab.csproj <<'END_OF_PROJECT'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
    <InvariantGlobalization>true</InvariantGlobalization>
  </PropertyGroup>
  <ItemGroup><PackageReference Include="DotNext.Net.Cluster" Version="[6.12.2]" /></ItemGroup>
</Project>
END_OF_PROJECT

cat > Program.cs <<'END_OF_CODE'
using DotNext.Diagnostics;

foreach (var silence in new[] { 4, 5 })
{
    var start = new Timestamp();
    Timestamp At(int second) => start + TimeSpan.FromSeconds(second);

    var detector = new PhiAccrualFailureDetector(TimeSpan.FromSeconds(1));
    for (var second = 0; second <= 30; second++) detector.ReportHeartbeat(At(second));
    var phi = detector.GetValue(At(30 + silence));
    for (var second = 30 + silence; second < 90 + silence; second++) detector.ReportHeartbeat(At(second));
    var later = detector.GetValue(At(90 + silence));
    Console.WriteLine($"silent for {silence} s: phi {phi:F1}, after 60 more heartbeats {later:F1}");
}
END_OF_CODE

nice -n 10 dotnet build -nodeReuse:false -p:UseSharedCompilation=false > build.log 2>&1 || { cat build.log; exit 1; }
seen=$(nice -n 10 dotnet bin/Debug/net11.0/lab.dll)
expected='silent for 4 s: phi 10.8, after 60 more heartbeats 0.3
silent for 5 s: phi 21.2, after 60 more heartbeats Infinity'

echo "$seen"
if [ "$seen" != "$expected" ]; then
  printf 'The behavior changed. Expected:\n%s\nSeen:\n%s\n' "$expected" "$seen"
  exit 1
fi
echo 'as described'
