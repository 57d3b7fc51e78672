// Package clock abstracts the system clock.
//
// Expiry is decided by the nondecreasing time that the leader stamps into the log (P9). Components
// that stamp it take a Clock; shard, catalog and discount use none.
//
// A linker flag, never used for releases, lets tests skew the clock. For timers, use
// testing/synctest or a channel.
package clock
