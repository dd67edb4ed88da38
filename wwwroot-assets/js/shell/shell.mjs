// The scripts of every page. They run before Blazor connects.
import { keep } from "./cookies.mjs";
import "./hints.mjs";
import "./overlays.mjs";
import "./reconnect.mjs";

keep("gossiplab-motion", matchMedia("(prefers-reduced-motion: reduce)").matches ? "reduced" : "");
