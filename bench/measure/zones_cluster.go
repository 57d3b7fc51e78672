package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

const zoneCount = 3

// zonedCluster has three voters that reach each other only through delaying proxies. Clients
// connect without a delay.
type zonedCluster struct {
	target
	name, binary, dir string

	listen, advertise [zoneCount]string
	proxies           [zoneCount]*delayProxy // nil while the node is down
	delay             linkDelay

	probes int64 // redemptions of the hot code
}

func zoneNodeName(node int) string { return fmt.Sprint("n", node+1) }

// start forms the cluster, without a delay. The caller closes it even after an error.
func (c *zonedCluster) start(ctx context.Context) (err error) {
	c.nodes = make([]*scrip, zoneCount)
	c.pids = make([]int, zoneCount)
	c.spread = make([]string, zoneCount)

	for node := range zoneCount {
		if c.listen[node], err = freeAddress(); err != nil {
			return err
		}
		if c.advertise[node], err = freeAddress(); err != nil {
			return err
		}
		c.closers = append(c.closers, func() error { return c.killNode(node) })
	}

	var (
		started sync.WaitGroup
		errs    [zoneCount]error
	)
	for node := range zoneCount {
		started.Go(func() { errs[node] = c.startNode(ctx, node) })
	}
	started.Wait()
	if err := errors.Join(errs[:]...); err != nil {
		return err
	}

	return c.lead(ctx, 0)
}

func (c *zonedCluster) startNode(ctx context.Context, node int) error {
	proxy, err := startDelayProxy(c.advertise[node], c.listen[node], &c.delay)
	if err != nil {
		return err
	}

	name := zoneNodeName(node)
	s, err := startScrip(ctx, c.binary, filepath.Join(c.dir, name), "--node-id", name,
		"--cluster-addr", c.listen[node], "--cluster-advertise", c.advertise[node], "--join", strings.Join(c.advertise[:], ","))
	if err != nil {
		return errors.Join(err, proxy.close())
	}

	c.proxies[node] = proxy
	c.nodes[node] = s
	c.pids[node] = s.cmd.Process.Pid
	c.spread[node] = strings.TrimPrefix(s.url, "http://")

	return nil
}

// killNode kills a node unless it is down. Its proxy closes first, because peers detect an exit by
// a refused connection.
func (c *zonedCluster) killNode(node int) error {
	proxy := c.proxies[node]
	if proxy == nil {
		return nil
	}

	c.proxies[node] = nil
	c.nodes[node].release()

	return errors.Join(proxy.close(), c.nodes[node].kill())
}

// lead makes a node the leader of every log, and waits until all nodes have caught up.
func (c *zonedCluster) lead(ctx context.Context, node int) error {
	s, name := c.nodes[node], zoneNodeName(node)
	c.addr = c.spread[node]

	return s.await(ctx, startWait, func(ctx context.Context) error {
		status, err := s.clusterStatus(ctx)
		if err != nil {
			return err
		}
		if err := checkCaughtUp(status); err != nil {
			return err
		}

		if slices.ContainsFunc(status.Groups, func(g opsapi.ClusterGroup) bool { return g.Leader != name }) {
			return errors.Join(fmt.Errorf("%s does not lead every log", name), s.transferLeadership(ctx, name))
		}

		return nil
	})
}

// checkCaughtUp fails unless the cluster can lose any one node.
func checkCaughtUp(status *opsapi.ClusterStatus) error {
	for _, node := range status.Nodes {
		if !node.Ready {
			return fmt.Errorf("%s is not ready: %v", node.Name, node.Reasons)
		}
	}

	for _, group := range status.Groups {
		lagging := slices.ContainsFunc(group.Members, func(r opsapi.GroupReplica) bool { return !r.Voter || !r.Current })
		if lagging || len(group.Members) != zoneCount {
			return fmt.Errorf("%s does not have %d current voters", group.Name, zoneCount)
		}
	}

	return nil
}

func (s *scrip) clusterStatus(ctx context.Context) (*opsapi.ClusterStatus, error) {
	text, err := s.ops(ctx, "/cluster")
	if err != nil {
		return nil, err
	}

	status := new(opsapi.ClusterStatus)

	return status, json.Unmarshal([]byte(text), status)
}

func (s *scrip) transferLeadership(ctx context.Context, to string) error {
	_, err := s.callOps(ctx, http.MethodPost, "/cluster/transfer?node="+to)

	return err
}
