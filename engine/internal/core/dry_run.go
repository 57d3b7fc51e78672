package core

// CheckCommand returns the error with which this node would reject a command that needs a format. A dry
// run calls it where the real request proposes.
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
