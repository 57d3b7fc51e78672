package core

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/feature"
)

// RequireOrCheck is Require for code that imports share with their dry runs. A dry run gets
// the same error, but activates nothing.
func (co *Core) RequireOrCheck(ctx context.Context, c *Call, f feature.Feature) error {
	if CallerState(&c.Caller).DryRun {
		return co.checkFormat(f.Format())
	}

	return co.Require(ctx, f)
}

// CheckWrite returns the error with which this node would reject a command that needs f. A dry run
// calls it where the real request proposes.
func (co *Core) CheckWrite(c *Call, f feature.Feature) error { return co.CheckCommand(c, f.Format()) }

// CheckCommand is CheckWrite for a format that is derived from a command; see RequireFormat.
func (co *Core) CheckCommand(c *Call, need uint32) error {
	// Reconciliation is previewed in recovery mode, before writes are enabled.
	if CallerState(&c.Caller).Reconciled == nil {
		if err := co.CheckWritable(c); err != nil {
			return err
		}
	}
	if err := co.checkFormat(need); err != nil {
		return Replication(c, err)
	}
	return nil
}

// EndDryRun is CheckCommand, but returns ErrDryRun if the command would be proposed.
func (co *Core) EndDryRun(c *Call, need uint32) error {
	if err := co.CheckCommand(c, need); err != nil {
		return err
	}
	return ErrDryRun
}
