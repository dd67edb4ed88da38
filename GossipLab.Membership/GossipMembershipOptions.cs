using System.Net;
using GossipLab.Core.Membership;

namespace GossipLab.Membership;

/// <summary>Settings of a member of a Serf, Consul or memberlist cluster.</summary>
public sealed class GossipMembershipOptions
{
    /// <summary>
    /// Unique name of the member: 1 to 128 printable characters without spaces. Default: the name of the machine.
    /// </summary>
    public string Name { get; set; } = Environment.MachineName;

    /// <summary>
    /// IP address of the network interface on which the member listens by UDP and TCP. Default 0.0.0.0, all interfaces.
    /// </summary>
    public string BindAddress { get; set; } = "0.0.0.0";

    /// <summary>Port on which the member listens by UDP and TCP; 0 for any free port. Default 7946, Serf's.</summary>
    public int Port { get; set; } = 7946;

    /// <summary>
    /// IP address at which the other members reach this one; null for <see cref="BindAddress"/>, or for the address of
    /// the interface that leads to the first contact. Default null.
    /// </summary>
    public string? AdvertiseAddress { get; set; }

    /// <summary>
    /// Port at which the other members reach this one by UDP and TCP, for example the published port of a container; 1
    /// to 65535. Default null, for <see cref="Port"/>.
    /// </summary>
    public int? AdvertisePort { get; set; }

    /// <summary>
    /// Addresses of members of the cluster, HOST or HOST:PORT, which are asked in turn until one answers; at most 16.
    /// Default: none, so that the member waits for others.
    /// </summary>
    public IList<string> Contacts { get; } = [];

    /// <summary>
    /// Path of a file that keeps up to 16 members for the next start, like Serf's snapshot with rejoin_after_leave.
    /// They are asked in addition to <see cref="Contacts"/>. Its folder must exist. Default null, for no file.
    /// </summary>
    public string? MemberFile { get; set; }

    /// <summary>Tags that the member announces about itself; at most 512 bytes together. Default: none.</summary>
    public IDictionary<string, string> Tags { get; } = new Dictionary<string, string>();

    /// <summary>
    /// Keys of an encrypted cluster in Base64, as "serf keygen" prints them. The first one encrypts; all of them are
    /// tried to decrypt. At most 16. Default: none.
    /// </summary>
    public IList<string> EncryptionKeys { get; } = [];

    /// <summary>
    /// Path of a file that keeps changed keys for the next start, in the format of Serf's keyring file. If it exists,
    /// its keys replace <see cref="EncryptionKeys"/>. Default null: a restart forgets what "serf keys" has changed.
    /// </summary>
    public string? KeyringFile { get; set; }

    /// <summary>Label of the cluster (memberlist's Label); at most 255 bytes. Default: none.</summary>
    public string Label { get; set; } = "";

    /// <summary>
    /// Intervals and timeouts of the protocol; the same as those of the other members. With shorter ones,
    /// this member declares slow members dead. Default null: the defaults of the program that the contact's member list
    /// shows. These are <see cref="MembershipOptions.Lan"/> for Serf, Consul's LAN pool and a member without contacts,
    /// and <see cref="MembershipOptions.Wan"/> for all others. Set it if the cluster does not use its defaults.
    /// </summary>
    public MembershipOptions? Protocol { get; set; }

    /// <summary>
    /// Returns whether the program may send messages to an address. Other members and DNS name the addresses. Default:
    /// all addresses.
    /// </summary>
    public Predicate<IPAddress> AllowsAddress { get; set; } = static _ => true;
}
