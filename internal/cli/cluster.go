package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// clusterCmds work against any node's ops port.
type clusterCmds struct {
	Status       clusterStatusCmd   `cmd:"" help:"Show each node's role, replication lag and availability."`
	Drain        clusterDrainCmd    `cmd:"" help:"Move leadership and requests off a node for maintenance."`
	Join         clusterJoinCmd     `cmd:"" help:"Return a drained node to service, or cancel its pending replacement."`
	Remove       clusterRemoveCmd   `cmd:"" help:"Permanently remove a node from the cluster."`
	Replace      clusterReplaceCmd  `cmd:"" help:"Replace a running or failed node with a new one."`
	Transfer     clusterTransferCmd `cmd:"" help:"Transfer leadership to a node."`
	MemoryBudget clusterBudgetCmd   `cmd:"" help:"Set the memory budget of every node."`
	CopyRate     clusterRateCmd     `cmd:"" help:"Limit the bytes per second that each node sends to new or recovering nodes."`
	SafeToStop   safeToStopCmd      `cmd:"" help:"Check whether the cluster stays available without a node. Exits with 3 if not."`
	Demo         clusterDemoCmd     `cmd:"" help:"Run three local nodes under load to try failover."`
	Certs        clusterCertsCmd    `cmd:"" help:"Create node certificates and their certificate authority (CA)."`
	Finalize     finalizeCmd        `cmd:"" help:"Enable the latest data formats after upgrading all nodes. Prevents downgrades."`
}

// clusterWait holds the flags of commands that wait for a cluster change.
type clusterWait struct {
	opsConnection
	Timeout time.Duration `help:"How long to wait for completion. The operation continues after the timeout." default:"10m"`
}

type (
	clusterDrainCmd struct {
		clusterWait
		Node string `arg:"" help:"Node name."`
	}
	clusterJoinCmd     clusterDrainCmd
	clusterRemoveCmd   clusterDrainCmd
	clusterTransferCmd clusterDrainCmd
	clusterReplaceCmd  struct {
		clusterWait
		Node string `arg:"" name:"old" help:"Name of the node to replace."`
		New  string `arg:"" help:"Name of the replacement. Use the same name for a node that returned with an empty disk."`
	}
	safeToStopCmd struct {
		opsConnection
		Node string `arg:"" help:"Node name."`
	}
	finalizeCmd      struct{ opsConnection }
	clusterBudgetCmd struct {
		opsConnection
		Size server.ByteSize `arg:"" help:"Size, such as 8GiB. Every node must have this much memory."`
	}
	clusterRateCmd struct {
		opsConnection
		Size server.ByteSize `arg:"" help:"Bytes per second, such as 20MiB. Initially 64MiB."`
	}
)

func (c *clusterDrainCmd) Run(a *app) error {
	return c.change(a, opsapi.ClusterChange{Do: opsapi.ClusterDrain, Node: c.Node}, func(_, s *opsapi.ClusterStatus) bool {
		return nodeState(s, c.Node) == opsapi.NodeDrained
	})
}

func (c *clusterJoinCmd) Run(a *app) error {
	return c.change(a, opsapi.ClusterChange{Do: opsapi.ClusterJoin, Node: c.Node}, func(_, s *opsapi.ClusterStatus) bool {
		state := nodeState(s, c.Node)
		replaced := slices.ContainsFunc(s.Nodes, func(n opsapi.ClusterNode) bool { return n.Replaces == c.Node })
		return !replaced && (state == opsapi.NodeMember || state == opsapi.NodeNoVote)
	})
}

func (c *clusterRemoveCmd) Run(a *app) error {
	return c.change(a, opsapi.ClusterChange{Do: opsapi.ClusterRemove, Node: c.Node}, func(_, s *opsapi.ClusterStatus) bool {
		return nodeState(s, c.Node) == ""
	})
}

func (c *clusterTransferCmd) Run(a *app) error {
	return c.change(a, opsapi.ClusterChange{Do: opsapi.ClusterTransfer, Node: c.Node}, func(_, s *opsapi.ClusterStatus) bool {
		return !slices.ContainsFunc(s.Groups, func(g opsapi.ClusterGroup) bool { return g.Leader != c.Node })
	})
}

func (c *clusterReplaceCmd) Run(a *app) error {
	return c.change(a, opsapi.ClusterChange{Do: opsapi.ClusterReplace, Node: c.Node, New: c.New}, func(before, s *opsapi.ClusterStatus) bool {
		old, by := nodeNamed(before, c.Node), nodeNamed(s, c.New)
		left := !slices.ContainsFunc(s.Nodes, func(n opsapi.ClusterNode) bool { return n.ID == old.ID })
		done := by.ID == old.ID && by.Reached // a retry: the name already refers to the new node
		return (left || done) && by.State == opsapi.NodeMember && by.Replaces == ""
	})
}

// nodeNamed returns the zero value if there is no such node.
func nodeNamed(s *opsapi.ClusterStatus, name string) (none opsapi.ClusterNode) {
	for _, n := range s.Nodes {
		if n.Name == name {
			return n
		}
	}
	return none
}

func nodeState(s *opsapi.ClusterStatus, name string) string { return nodeNamed(s, name).State }

// change submits a change and waits for completion. It is idempotent.
func (c *clusterWait) change(a *app, change opsapi.ClusterChange, done func(before, now *opsapi.ClusterStatus) bool) error {
	ctx, cancel := context.WithTimeout(a.ctx, c.Timeout)
	defer cancel()
	var before, now opsapi.ClusterStatus
	if err := c.call(ctx, http.MethodGet, "/cluster", nil, &before); err != nil {
		return err
	}
	if err := c.begin(ctx, a, change); err != nil {
		return err
	}
	if done(&before, &before) {
		a.notef("Nothing changed: the cluster was already in the requested state.")
	}
	reported := ""
	for {
		err := c.call(ctx, http.MethodGet, "/cluster", nil, &now)
		if err == nil && done(&before, &now) {
			return a.show(now, func(t *table) { showCluster(t, &now) })
		}
		if reason := troubles(&now); err == nil && reason != reported {
			a.notef("scrip: waiting%s", reason)
			reported = reason
		}
		now = opsapi.ClusterStatus{}
		select {
		case <-time.After(clusterPollInterval):
		case <-ctx.Done():
			return fmt.Errorf("the operation is still in progress; follow it with scrip cluster status: %w", ctx.Err())
		}
	}
}

// begin submits a change, retrying while a replacement node is still starting.
func (c *clusterWait) begin(ctx context.Context, a *app, change opsapi.ClusterChange) error {
	query := url.Values{"node": {change.Node}, "new": {change.New}}
	for reported := false; ; reported = true {
		err := c.call(ctx, http.MethodPost, "/cluster/"+change.Do, query, new(opsapi.ClusterChange))
		var e *wire.Error
		if change.New == "" || !client.IsNotFound(err) || errors.As(err, &e) && e.ResourceID != "" {
			return err // anything but a missing replacement node
		}
		if !reported {
			a.notef("scrip: waiting: %s", server.OneLine(err.Error()))
		}
		select {
		case <-time.After(clusterPollInterval):
		case <-ctx.Done():
			return err
		}
	}
}

const clusterPollInterval = 300 * time.Millisecond

func troubles(s *opsapi.ClusterStatus) (text string) {
	for _, n := range s.Nodes {
		if n.Trouble != "" {
			text += ": " + n.Name + ": " + n.Trouble
			if n.Replaces != "" {
				text += " (to cancel, run: scrip cluster join " + n.Replaces + ")"
			}
		}
	}
	return text
}

type clusterStatusCmd struct {
	opsConnection
	Watch bool `help:"Refresh every two seconds until Ctrl-C."`
}

const clusterWatch = 2 * time.Second

func (c *clusterStatusCmd) Run(a *app) error {
	for {
		ctx, cancel := context.WithTimeout(a.ctx, opsTimeout)
		var s opsapi.ClusterStatus
		err := c.call(ctx, http.MethodGet, "/cluster", nil, &s)
		cancel()
		switch {
		case err != nil && (!c.Watch || a.ctx.Err() != nil):
			return err
		case err != nil:
			a.notef("scrip: %s", server.OneLine(err.Error()))
		default:
			if err := a.show(s, func(t *table) { showCluster(t, &s) }); err != nil {
				return err
			}
		}
		if !c.Watch {
			return nil
		}
		select {
		case <-time.After(clusterWatch):
			a.notef("")
		case <-a.ctx.Done():
			return nil
		}
	}
}

// certificateWarn is how early to warn of certificate expiry.
const certificateWarn = 30 * 24 * time.Hour

func leftToCopy(n *opsapi.ClusterNode) string {
	if n.MissingBytes <= 0 {
		return ""
	}

	return humanize.IBytes(uint64(n.MissingBytes)) + " of the archive left to copy"
}

func showCluster(t *table, s *opsapi.ClusterStatus) {
	t.field("Cluster", s.ClusterID)
	for _, reason := range writeRejections(s) {
		t.field("Changes", reason)
	}
	t.blank()
	t.row("NODE", "STATE", "READY", "VERSION", "DISK FREE", "ADDRESS", "")
	for _, n := range s.Nodes {
		reasons, free := strings.Join(n.Reasons, "; "), humanize.IBytes(n.DiskFreeBytes)
		if !n.Reached {
			free = "" // unknown
		}
		state := n.State
		if state == opsapi.NodeNoVote {
			state = "non-voting"
		}
		more := slices.DeleteFunc([]string{n.Trouble, reasons, n.NoVote, leftToCopy(&n)}, func(text string) bool { return text == "" })
		if n.DiskLow {
			more = append(more, "its disk is almost full")
		}
		for _, c := range s.Copies {
			if c.To == n.Name {
				more = append(more, copyText(&c))
			}
		}
		if n.Replaces != "" {
			more = append([]string{"replaces " + n.Replaces}, more...)
		}
		if end := n.CertificateEnds; end != nil && time.Until(*end) < certificateWarn {
			more = append(more, "its certificate expires on "+end.Format(time.DateOnly))
		}
		t.row(n.Name, state, yesNo(n.Ready), n.Version, free, n.Address, strings.Join(more, "; "))
	}
	for _, w := range s.Waiting {
		t.row(w.Name, "waiting", "no", "", "", w.Address, w.Why)
	}
	t.blank()
	t.row("GROUP", "LEADER", "FORMAT", "VOTERS", "REPLICAS", "BEHIND")
	for _, g := range s.Groups {
		var voters, behind []string
		for _, m := range g.Members {
			if m.Voter {
				voters = append(voters, m.Node)
			}
			if !m.Current && g.Leader != "" {
				behind = append(behind, fmt.Sprintf("%s by %d", m.Node, m.Behind))
			}
		}
		t.row(g.Name, cmp.Or(g.Leader, "none"), g.ActiveVersion, strings.Join(voters, " "), comparedText(g.Compared), strings.Join(behind, ", "))
	}
	if canFinalize(s) {
		t.blank()
		t.row("All nodes run a newer version. Once you no longer need to downgrade, run: scrip cluster finalize")
	}
}

// writeRejections lists the nodes rejecting writes for lack of capacity, grouped by reason.
func writeRejections(s *opsapi.ClusterStatus) (all []string) {
	of, order := map[string][]string{}, []string(nil)
	for _, n := range s.Nodes {
		if n.Refuses != "" && of[n.Refuses] == nil {
			order = append(order, n.Refuses)
		}
		if n.Refuses != "" {
			of[n.Refuses] = append(of[n.Refuses], n.Name)
		}
	}
	for _, reason := range order {
		all = append(all, "rejected by "+strings.Join(of[reason], ", ")+", including redemptions: "+reason)
	}
	return all
}

// canFinalize reports whether all nodes support a newer format than the active one.
func canFinalize(s *opsapi.ClusterStatus) bool {
	return !slices.ContainsFunc(s.Nodes, func(n opsapi.ClusterNode) bool {
		return slices.ContainsFunc(s.Groups, func(g opsapi.ClusterGroup) bool { return g.ActiveVersion == 0 || n.Supports <= g.ActiveVersion })
	})
}

func copyText(c *opsapi.ClusterCopy) string {
	text := fmt.Sprintf("receiving %s from %s: %s", c.What, c.From, humanize.IBytes(uint64(c.SentBytes)))
	if c.Bytes > 0 {
		text += " of " + humanize.IBytes(uint64(c.Bytes))
	}
	return text
}

func comparedText(c *opsapi.ReplicasCompared) string {
	switch {
	case c == nil:
		return "not compared yet"
	case len(c.Differ) > 0:
		return "DIFFER: " + strings.Join(c.Differ, " ")
	case !c.Equal:
		return "not compared"
	}
	text := "equal at " + c.At.Format("15:04") + " UTC"
	if len(c.NotCompared) > 0 {
		text += ", without " + strings.Join(c.NotCompared, " ")
	}
	return text
}

func (c *safeToStopCmd) Run(a *app) error {
	ctx, cancel := context.WithTimeout(a.ctx, opsTimeout)
	defer cancel()
	var resp struct {
		Safe bool `json:"safe"`
	}
	if err := c.call(ctx, http.MethodGet, "/cluster/safe-to-stop", url.Values{"node": {c.Node}}, &resp); err != nil {
		return err
	}

	c.warnOfUnreadyVoters(ctx, a)

	return a.show(resp, func(t *table) { t.row("The cluster stays available without " + c.Node + ".") })
}

func (c *clusterBudgetCmd) Run(a *app) error {
	return c.setSize(a, opsapi.ClusterBudget, c.Size, "The memory budget of the cluster is "+c.Size.String()+".")
}

func (c *clusterRateCmd) Run(a *app) error {
	return c.setSize(a, opsapi.ClusterCopyRate, c.Size, "Each node sends snapshots and history at up to "+c.Size.String()+" per second.")
}
