// Package codepool offers concurrent publications different free codes of a campaign. It only reduces
// contention; the shard decides.
package codepool
