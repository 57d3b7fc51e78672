package main

import (
	"context"
	"fmt"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// leaderFault is a way for a leader to fail.
type leaderFault struct {
	name   string
	inject func(c *zonedCluster, node int) error
}

var leaderFaults = []leaderFault{
	{"leader killed", (*zonedCluster).killNode},
	{"leader silent", (*zonedCluster).freezeNode},
}

// failoverRetry keeps the client's backoff out of the measurement.
var failoverRetry = client.Retry{Attempts: 10_000, Total: time.Minute, WaitMin: 5 * time.Millisecond, WaitMax: 10 * time.Millisecond}

// freezeNode suspends a node, whose connections stay open. It returns once every thread has stopped.
func (c *zonedCluster) freezeNode(node int) error {
	if err := c.nodes[node].cmd.Process.Signal(syscall.SIGSTOP); err != nil {
		return err
	}

	_, err := syscall.Wait4(c.pids[node], nil, syscall.WUNTRACED, nil)

	return err
}

// failover returns the time from a fault of the leader until a redemption succeeds on the next
// node. It then restarts the former leader.
func (c *zonedCluster) failover(ctx context.Context, fault leaderFault, leader int) (time.Duration, error) {
	if err := c.lead(ctx, leader); err != nil {
		return 0, err
	}

	survivor := c.nodes[(leader+1)%zoneCount]
	api, err := client.New(client.Config{URL: survivor.url, AppID: appID, AppToken: appToken, Retry: failoverRetry})
	if err != nil {
		return 0, err
	}
	defer api.Close()

	// The first redemption opens the connection, and shows that the survivor follows this leader.
	if err := c.probe(ctx, api); err != nil {
		return 0, err
	}

	start := time.Now()
	if err := fault.inject(c, leader); err != nil {
		return 0, err
	}
	if err := c.probe(ctx, api); err != nil {
		return 0, err
	}
	elapsed := time.Since(start)

	// A frozen node is not resumed, since its late responses could lengthen later election timeouts.
	if err := c.killNode(leader); err != nil {
		return 0, err
	}

	return elapsed, c.startNode(ctx, leader)
}

// probe redeems the hot code for a new customer.
func (c *zonedCluster) probe(ctx context.Context, api *client.Client) error {
	c.probes++
	_, err := api.RedeemCode(ctx, hotCode, fmt.Sprint("probe-", c.probes), &wire.Order{Amount: wire.Some[int64](1000)})

	return err
}

// auditNodes compares every node's redemptions with the acknowledged checkouts and probes.
func (c *zonedCluster) auditNodes(ctx context.Context) error {
	for code, acks := range map[string]*bench.Told{c.code: &c.acks, hotCode: {Acknowledged: c.probes}} {
		for node, s := range c.nodes {
			stored, err := s.redeemed(ctx, code)
			if err != nil {
				return err
			}
			if err := checkStored(acks, stored); err != nil {
				return fmt.Errorf("%s on %s: %w", code, zoneNodeName(node), err)
			}
		}
	}

	return nil
}
