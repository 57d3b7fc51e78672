package node

// viewsProgress is the state of the views that affects readiness and the archive.
type viewsProgress interface {
	FlushViews() error
	ViewsBuilt() bool
	ViewsStalled() bool
}

// checkoutObstacles returns the reasons why this node would reject checkouts that its peers can
// serve. A single server has no peer to route to, so it stays ready for the requests that work.
func (n *Node) checkoutObstacles() []string {
	if n.IsStandalone() {
		return nil
	}

	var reasons []string

	if n.IsArchiveBlocked() {
		reasons = append(reasons, "low disk space: the archive cannot be written")
	}

	// Once the whole cluster rejects writes, every node is equally able to serve reads and declines.
	if n.Disk.Scarce.Load() && !n.IsFull() {
		reasons = append(reasons, "low disk space: orders are not being indexed")
	}

	if n.Views.ViewsStalled() {
		reasons = append(reasons, "the archive cannot be read: orders are not being indexed")
	}

	if !n.Views.ViewsBuilt() {
		reasons = append(reasons, "catching up: earlier orders are being indexed")
	}

	return reasons
}
