package core

import "context"

// RequireVersion is VersionFor for code that imports share with their dry runs. A dry run gets
// the same error, but never raises the active version.
func (co *Core) RequireVersion(ctx context.Context, c *Call, need uint32) error {
	if CallerState(&c.Caller).DryRun {
		return co.checkVersion(need)
	}
	return co.VersionFor(ctx, need)
}

// CheckWrite returns the error with which this node would reject a command that needs the given
// version. A dry run calls it where the real request proposes.
func (co *Core) CheckWrite(c *Call, need uint32) error {
	// Reconciliation is previewed in recovery mode, before writes are enabled.
	if CallerState(&c.Caller).Reconciled == nil {
		if err := co.CheckWritable(c); err != nil {
			return err
		}
	}
	if err := co.checkVersion(need); err != nil {
		return Replication(c, err)
	}
	return nil
}

// EndDryRun is CheckWrite, but returns ErrDryRun if the command would be proposed.
func (co *Core) EndDryRun(c *Call, need uint32) error {
	if err := co.CheckWrite(c, need); err != nil {
		return err
	}
	return ErrDryRun
}
