// Package diskspace keeps large, deferrable writes from using the space needed by the log and by
// startup.
//
// # Invariants
//
//	D1  Large writes (snapshots, uploads, backups, history segments) need admission. They are
//	    rejected or aborted if free space would fall, or falls, below the watermark.
//	D2  A reserve file holds part of the watermark. On a full disk it is released to the log
//	    in pieces, so the process can keep running and reopen the log. Unused space is
//	    reclaimed for later restarts.
//	D3  The reserve counts as free space.
//	D4  Jobs and their uploads stop before redemptions do, at a multiple of the watermark.
//
// All writes are admitted if the file system cannot report free space.
package diskspace
