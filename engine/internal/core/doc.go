// Package core provides the foundation shared by all engine features: callers, node state and the
// write path. It contains no feature logic.
//
//   - C1 After Admit, the caller has the required role and reads are linearizable (P1); see Barrier.
//   - C2 All writes go through Change, ChangeCatalog, Propose or Submit. These keep out commands
//     that are malformed, unreadable by older nodes or decided by a former leader. Code that writes
//     a new field of a command must Require its feature first.
//   - C3 A fenced change is acknowledged only once every shard rejects earlier evaluations (P7);
//     see Core.RaiseFence. DriveFences completes this after a crash.
//   - C4 The same key and request are the same change (P3); see Identify and ReplayOrReject.
//   - C5 Errors are *wire.Error values that distinguish "not applied" from "outcome unknown" (P5);
//     see Fail.
//
// Package engine injects dependencies through the interface and function fields of Core. It also
// exports Call and Caller, so their internal accessors are functions rather than methods.
package core
