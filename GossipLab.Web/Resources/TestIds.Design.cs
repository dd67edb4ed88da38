namespace GossipLab.Web.Resources;

internal static partial class TestIds
{
    public const string Design = "design";
    public const string DesignCanvas = "design-canvas";
    public const string DesignPicture = "design-picture";
    public const string DesignPalette = "design-palette";
    public const string DesignForecast = "design-forecast";
    public const string DesignRun = "design-run";
    public const string DesignContinue = "design-continue";
    public const string DesignProblems = "design-problems";
    public const string DesignTemplates = "design-templates";
    public const string DesignTemplatePrefix = "design-template-";
    public const string DesignUndo = "design-undo";
    public const string DesignRedo = "design-redo";
    public const string DesignDelete = "design-delete";
    public const string DesignDuplicate = "design-duplicate";
    public const string DesignArrange = "design-arrange";
    public const string DesignFiles = "design-files";
    public const string DesignSave = "design-save";
    public const string DesignOpen = "design-open";
    public const string DesignSvg = "design-svg";
    public const string DesignPng = "design-png";
    public const string DesignMembers = "design-members";
    public const string DesignMemberText = "design-member-text";
    public const string DesignMemberDraw = "design-member-draw";
    public const string DesignTabPrefix = "design-tab-";
    public const string DesignAddZone = "design-add-zone";
    public const string DesignEqualZones = "design-equal-zones";
    public const string DesignAddNode = "design-add-node";
    public const string DesignNodeFields = "design-node-fields";
    public const string DesignAddLink = "design-add-link";
    public const string DesignAddFault = "design-add-fault";
    public const string DesignPartition = "design-partition";
    public const string DesignRowPrefix = "design-row-";
    public const string DesignOpenPage = "design-open-page";
    public const string EditTopology = "edit-topology";
    public const string WatchDesign = "watch-design";
    public const string HomeDesign = "home-design";
}
