// Package guardfs wraps a file system to detect failed and stalled writes.
//
// Pebble panics in background goroutines on some I/O errors, bypassing Scrip's exit code and error
// message. Its vfs.WithDiskHealthChecks detects stalls, but uses a goroutine per file and a clock
// that tests cannot control. Here a watchdog polls a single list.
//
//	G1  Every mutation is tracked for its whole duration. Reads are not tracked, since none
//	    holds a lock that redemptions need.
//	G2  Fatal errors go to Rule.Fail before the caller sees them.
//	G3  If Fail returns (in tests or when embedded), the operation reports success and no
//	    further mutation reaches the disk, so Pebble neither panics nor deletes files.
//	    Callers must check Rule.Stopped before acknowledging a write.
//
// Stall handling, retries and process exit are left to the caller.
package guardfs
