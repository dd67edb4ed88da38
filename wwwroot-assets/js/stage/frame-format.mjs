/**
 * The constants of frame format 2: one binary frame per lab and tick, little-endian. They must match the server's
 * encoder.
 */

export const FormatVersion = 2;

export const FrameKind = Object.freeze({ Snapshot: 0, Delta: 1, Scene: 2 });

export const FrameFlag = Object.freeze({
  Playing: 1, LensIsNode: 2, Jump: 4, HasGauges: 8, HasItems: 16, HasBroadcast: 64, HasFigure: 128,
});

export const HeaderBytes = 40;
export const NodeBytes = 8;
export const LabelBytes = 24;
export const ArcBytes = 20;
export const FlightBytes = 28;
export const GaugeBytes = 20;

/** Maximum sizes in a frame. A frame that exceeds them is invalid. */
export const Limits = Object.freeze({ nodes: 200_000, labels: 4_096, arcs: 1_024, flights: 20_000 });

/** Low three bits of a node's fill byte. With the last three, the high bits are those of estimate-marks.mjs. */
export const Fill = Object.freeze({ None: 0, A: 1, B: 2, C: 3, Stale: 4, TooLow: 5, TooHigh: 6, Close: 7 });
export const FillMask = 7;

/** High bits of a node's fill byte. ShutDown is for a node that is down, and Answers for one that runs. */
export const FillBit = Object.freeze({ Hot: 8, Quiet: 16, Tie: 32, NoValue: 64, ShutDown: 128, Answers: 128 });

/** The low half of a node's ring byte is its ring, and the high half its belief about the subject. */
export const Ring = Object.freeze({ None: 0, Alive: 1, Suspect: 2, Dead: 3, Left: 4, Joining: 5, Unknown: 6 });

export const Badge = Object.freeze({
  Down: 1, Paused: 2, Slow: 4, Observer: 8, Lossy: 16, Left: 32, Cue: 64, NotStarted: 128,
});

/** The named kinds of messages. Higher numbers belong to the protocol of the run; the scene has their symbols. */
export const Kind = Object.freeze({
  Push: 0, PushFeedback: 1, Pull: 2, PullReply: 3, Exchange: 4, ExchangeReply: 5, Ping: 6, Ack: 7,
  PingRequest: 8, Nack: 9, Gossip: 10, SyncRequest: 11, SyncReply: 12, StreamPing: 13, StreamAck: 14,
});

/** The content of a message. 1 to 3 are the value slots. */
export const Color = Object.freeze({
  Neutral: 0, A: 1, B: 2, C: 3, Stale: 4, Suspect: 5, Dead: 6, Alive: 7, Left: 8,
});

/** Bits that say how a message is labeled. With HasWeight, its pips are the logarithm of its size. */
export const Trait = Object.freeze({
  Redundant: 1, Joins: 2, NamesUpdate: 4, Reconnects: 8, NamesType: 16, HasWeight: 32,
});

export const Fate = Object.freeze({ Arrives: 0, LostOnLink: 1, Stopped: 2, Dropped: 3, ReceiverDown: 4, Held: 5 });
