namespace GossipLab.Web.Features.Models;

/// <summary>A formula used by the lab, with its source and assumptions.</summary>
/// <param name="Name">The name of the formula.</param>
/// <param name="Text">The formula.</param>
/// <param name="Where">The places where the formula is used.</param>
/// <param name="Source">The publication or derivation.</param>
/// <param name="Assumption">The assumptions of the formula.</param>
/// <param name="Check">The key of its measurements; null for a rule that the engine implements exactly.</param>
public sealed record Formula(
    string Name, string Text, string Where, string Source, string Assumption, string? Check = null)
{
    /// <summary>All formulas: first those that predict runs, then those computed within runs.</summary>
    public static IReadOnlyList<Formula> All { get; } =
    [
        new("Mean-field curve",
            "Lockstep rounds: i' = n - (n - i) q^i, with q = 1 - f(1 - p)/(n - 1), one step per round. "
            + "Random phase: di/dt = f(1 - p)/T · i(t - L) · (1 - i/n).",
            "The line \"model\" in the curve below the stage, and in sweeps of the convergence time.",
            "Derived for this project: a node stays uninformed if no informed node selects it. The continuous form is "
            + "the logistic curve of simple epidemics (Bailey 1975), with a delay.",
            "Every node pushes to f uniformly chosen nodes every T and never stops. A message is lost with "
            + "probability p and takes L. Random variation and stopped nodes are ignored.",
            "mean-field"),
        new("Rounds until all nodes are informed, fan-out 1",
            "log_2 n + ln n + O(1)",
            "The lessons on the logarithmic number of rounds, and docs/reference/PROTOCOL.md.",
            "Frieze and Grimmett 1985; Pittel 1987.",
            "Lockstep rounds, uniformly chosen peers, no loss. The constant O(1) is omitted.",
            "log-rounds"),
        new("Rounds until all nodes are informed, any fan-out",
            "log_(f+1) n + ln n / f",
            "This page only: the effect of the fan-out.",
            "The sum of two phases: each round the informed nodes grow by the factor f + 1, then the uninformed nodes "
            + "shrink by the factor e^f.",
            "Lockstep rounds, uniformly chosen peers, no loss. The constant between the phases is omitted.",
            "fan-out-rounds"),
        new("Residue of a rumor",
            "s = e^(-(k+1)(1-s)), the smaller root",
            "This page only.",
            "Demers et al. 1987, section 1.4.",
            "Push with fan-out 1. A site that contacts an informed site stops with probability 1/k (blind: k - 1). "
            + "Continuous time instead of rounds. A counter of k contacts in a row, as in the paper's table 1, "
            + "reaches more sites than the formula predicts.",
            "rumour-residue"),
        new("Active spreaders of a rumor",
            "i(s) = (k+1)/k · (1 - s) + ln(s)/k; blind: 1 - s + ln(s)/k",
            "This page only.",
            "Demers et al. 1987, section 1.4: ds/dt = -si, di/dt = si - (1 - s)i/k; blind: "
            + "di/dt = si - i/k.",
            "Push with fan-out 1; continuous time instead of rounds.",
            "rumour-tellers"),
        new("Logistic curve",
            "t = ln((n - 1) σ/(1 - σ))/f until the share σ is informed, in intervals",
            "This page only. The mean-field curve adds a delay and a last node.",
            "Simple epidemics (Bailey 1975).",
            "Every informed node sends f messages per interval, evenly spaced and without latency. Real nodes send f "
            + "messages at once and messages take time, so the formula predicts too short a time.",
            "logistic"),
        new("Serf's convergence simulator",
            "x at which 1/(1 + (n + 1) e^(-x f(1 - p)/2)) = 0.9999",
            "This page only; formerly on Serf's website for operators.",
            "Serf's former website, its convergence simulator.",
            "Each contact counts half, and the curve starts below one node, so it predicts more rounds than needed.",
            "serf-simulator"),
        new("Probability of not being informed yet",
            "(1 - f(1 - p)/(n - 1))^k after k sends; 95 % of these nodes are informed after another "
            + "T · ln 0.05 / (i · ln(1 - f(1 - p)/(n - 1)))",
            "The answer to \"Why?\" for an uninformed node.",
            "Elementary; Demers et al. 1987, section 1.4.",
            "Senders choose their peers independently of each other and of earlier rounds.",
            "untold"),
        new("Mean latency",
            "fixed: base; uniform: base + spread/2; exponential: base + spread; log-normal: base + spread · e^(σ²/2)",
            "L in the mean-field curve.",
            "The means of the distributions.",
            "No bandwidth limit and no slow nodes.",
            "mean-latency"),
        new("Periods to the first probe",
            "1/(1 - (1 - 1/m)^m) with m other members; e/(e - 1) = 1.58 for large m",
            "This page and docs/reference/PAPERS.md.",
            "SWIM (Das et al. 2002), section 3.2.",
            "Each node probes one uniformly chosen member per period. The engine uses a shuffled round robin instead.",
            "first-probe"),
        new("Probability that a probe of a healthy member fails",
            "(1 - (1 - p)^2) · (1 - (1 - p)^4)^k with k helpers",
            "Lesson 6.",
            "SWIM (Das et al. 2002), section 3.2, all members healthy.",
            "Losses are independent, and answers arrive before the deadline.",
            "false-failure"),
        new("Suspicion timeout",
            "max(min, max - (max - min) · log(c + 1)/log(k + 1)), "
            + "min = m · max(1, log10 n) · probe interval, c of k expected confirmations",
            "Every suspicion; the arc around the disc of a suspected node.",
            "Lifeguard (Dadgar et al. 2018), LHA-Suspicion; memberlist's suspicion.go.",
            "None: nodes compute it exactly. Measured for a crash with many confirmations, so the minimum applies.",
            "suspicion"),
        new("Transmissions per update",
            "m · ⌈log_10(n + 1)⌉",
            "Each membership update.",
            "SWIM (Das et al. 2002), section 4.1; memberlist's RetransmitMult.",
            "None: nodes compute it exactly."),
        new("Band",
            "the 5th and the 95th percentile by nearest rank: the ⌈0.05 N⌉-th and the ⌈0.95 N⌉-th of N sorted results",
            "Lessons, sweeps, and the band beside a real cluster's curve.",
            "Nearest-rank definition of a percentile.",
            "None: it is counted. With N = 200 the band moves by about one or two ranks from one set of seeds to "
            + "another."),
    ];
}
