package core

import "context"

// RequireVersion is VersionFor for code that imports share with their dry runs. A dry run gets
// the same error, but never raises the active version.
func (e *Core) RequireVersion(ctx context.Context, c *Call, need uint32) error {
	if Proof(&c.Caller).Tries {
		return e.checkVersion(need)
	}
	return e.VersionFor(ctx, need)
}

// CheckWrite returns the error with which this node would reject a command that needs the given
// version. A dry run calls it where the real request proposes.
func (e *Core) CheckWrite(c *Call, need uint32) error {
	// Reconciliation is previewed in recovery mode, before writes are enabled.
	if Proof(&c.Caller).Listed == nil {
		if err := e.MayChange(c); err != nil {
			return err
		}
	}
	if err := e.checkVersion(need); err != nil {
		return Replication(c, err)
	}
	return nil
}

// EndDryRun is CheckWrite, but returns ErrTried if the command would be proposed.
func (e *Core) EndDryRun(c *Call, need uint32) error {
	if err := e.CheckWrite(c, need); err != nil {
		return err
	}
	return ErrTried
}
