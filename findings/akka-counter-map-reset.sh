#!/usr/bin/env bash
# Akka.NET counter map: remove a counter and count on; the replicas show 10 or 1, depending on how the changes arrive.
#
# Program: Akka.DistributedData 1.5.75, type PNCounterDictionary (a replicated map of counters).
#
# Behavior: node A counted "k" to 10 and all replicas know it. A removes "k" and then adds 1, so A itself shows 1.
# A replica that merges the full state of A shows 10: neither 1 nor 11. The removal is forgotten and the new increment
# is lost, since the new counter of A is smaller than the old one and the merge keeps the greater number per node.
# A replica that gets the two changes as two deltas shows 1. A replica that gets the very same two deltas
# combined into one (as the replicator does for changes between two of its rounds) shows 10 again.
#
# Why it matters: "remove, then start counting at zero" looks like a way to reset a replicated counter. It works in
# a quick test on one node and gives different numbers on the others, until a full-state merge brings the old one back.
#
# Output seen:
#   A itself: 1
#   full state: 10
#   two deltas: 1
#   both deltas combined: 10
#
# Source: src/contrib/cluster/Akka.DistributedData/ORDictionary.cs of the Akka.NET repository, functions DryMerge and
# MergeDelta, and GCounter.cs, function Merge.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > lab.csproj <<'END'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup><PackageReference Include="Akka.DistributedData" Version="[1.5.75]" /></ItemGroup>
</Project>
END

cat > Program.cs <<'END'
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Delta = Akka.DistributedData.ORDictionary<string, Akka.DistributedData.PNCounter>.IDeltaOperation;

var nodeA = new UniqueAddress(new Address("akka.tcp", "lab", "a.example", 4053), 1);
var replica = PNCounterDictionary<string>.Empty.Increment(nodeA, "k", 10).ResetDelta();

var removed = replica.Remove(nodeA, "k");
var again = removed.ResetDelta().Increment(nodeA, "k", 1);
var both = (Delta)removed.Delta.Merge(again.Delta);

Console.WriteLine($"A itself: {again["k"]}");
Console.WriteLine($"full state: {replica.Merge(again)["k"]}");
Console.WriteLine($"two deltas: {replica.MergeDelta(removed.Delta).MergeDelta(again.Delta)["k"]}");
Console.WriteLine($"both deltas combined: {replica.MergeDelta(both)["k"]}");
END

nice -n 10 dotnet build -nodeReuse:false -p:UseSharedCompilation=false > build.log 2>&1 || { cat build.log; exit 1; }
seen=$(nice -n 10 dotnet bin/Debug/net11.0/lab.dll)
expected='A itself: 1
full state: 10
two deltas: 1
both deltas combined: 10'

echo "$seen"
if [ "$seen" != "$expected" ]; then
  printf 'The behavior changed. Expected:\n%s\nSeen:\n%s\n' "$expected" "$seen"
  exit 1
fi
echo 'as described'
