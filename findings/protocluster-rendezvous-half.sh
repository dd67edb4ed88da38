#!/usr/bin/env bash
# Proto.Cluster: of three equal members one always gets half of all actors.
#
# Program: Proto.Cluster 1.8.0, type RendezvousFast, which places the actors for PartitionActivatorLookup.
#
# Behavior: rendezvous hashing gives each member a score for an actor and takes the highest, so all members should get
# the same share. Here the score is the exclusive or of the member's hash and the actor's hash. This splits the members
# like a binary tree by the bits of their own hashes: with three members one is alone in its half of the tree, whatever
# their addresses are, and gets 50 percent. Of these ten members one gets four times as much as another.
#
# Why it matters: one server of three carries half of the load, and no restart or rebalancing changes it. A comment in
# the source says that the distribution is just as good as that of the slower class Rendezvous, which is an even one.
#
# Output seen:
#   2 members: 50 50 percent
#   3 members: 50 25 25 percent
#   4 members: 25 13 13 50 percent
#   10 members: 12 13 13 13 12 3 3 6 12 13 percent
#
# Source: src/Proto.Cluster/PartitionActivator/RendezvousFast.cs of the protoactor-dotnet repository, function
# CombineHashes.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > lab.csproj <<'END_OF_PROJECT'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup><PackageReference Include="Proto.Cluster" Version="[1.8.0]" /></ItemGroup>
</Project>
END_OF_PROJECT

cat > Program.cs <<'END_OF_CODE'
using Proto.Cluster;
using Proto.Cluster.PartitionActivator;

foreach (var count in new[] { 2, 3, 4, 10 })
{
    var members = Enumerable.Range(1, count).Select(i => new Member { Host = $"10.0.0.{i}", Port = 8000 }).ToArray();
    Console.WriteLine($"{count} members: {string.Join(' ', Shares(members))} percent");
}

static IEnumerable<double> Shares(Member[] members)
{
    var placement = new RendezvousFast(members);
    var actors = Enumerable.Range(0, 100_000).CountBy(i => placement.GetOwnerMemberByIdentity($"user-{i}"));
    var counts = actors.ToDictionary();
    return members.Select(member => Math.Round(counts.GetValueOrDefault(member.Address) / 1000.0));
}
END_OF_CODE

nice -n 10 dotnet build -nodeReuse:false -p:UseSharedCompilation=false > build.log 2>&1 || { cat build.log; exit 1; }
seen=$(nice -n 10 dotnet bin/Debug/net11.0/lab.dll)
expected='2 members: 50 50 percent
3 members: 50 25 25 percent
4 members: 25 13 13 50 percent
10 members: 12 13 13 13 12 3 3 6 12 13 percent'

echo "$seen"
if [ "$seen" != "$expected" ]; then
  printf 'The behavior changed. Expected:\n%s\nSeen:\n%s\n' "$expected" "$seen"
  exit 1
fi
echo 'as described'
