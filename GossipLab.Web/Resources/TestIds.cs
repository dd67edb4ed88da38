namespace GossipLab.Web.Resources;

/// <summary>Test ids of shared controls. Tests find elements by ids and by roles, never by CSS classes.</summary>
internal static class TestIds
{
    public const string WhyAskPrefix = "why-ask-";
    public const string JobCancel = "job-cancel";
    public const string JobKeep = "job-keep";
    public const string Machines = "machines";
    public const string JobPosition = "job-position";
    public const string JobList = "job-list";
}
