package main

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/ports"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// retailerBudget makes the server archive old orders, as the passing of time would.
const retailerBudget = "128MiB"

// shopServer serves one of the retailer's data directories. It can be restarted.
type shopServer struct {
	target
	binary, data string
	flags        []string

	node *scrip // nil while it is stopped
	api  *client.Client
}

func (r *retailerRun) newServer(data string) *shopServer {
	s := &shopServer{binary: r.binary, data: data, flags: []string{"--memory-budget", retailerBudget}}
	s.code = r.retailer.SharedCode()

	if r.port != 0 {
		s.flags = append(s.flags, "--http-addr", r.takePort(), "--ops-addr", r.takePort())
	}

	return s
}

func (r *retailerRun) takePort() string {
	r.port++

	return ports.Address(r.port - 1)
}

func (r *retailerRun) clusterAddress() (string, error) {
	if r.port == 0 {
		return freeAddress()
	}

	return r.takePort(), nil
}

// start returns once the server is ready.
func (s *shopServer) start(ctx context.Context, flags ...string) error {
	node, err := startScrip(ctx, s.binary, s.data, slices.Concat(s.flags, flags)...)
	if err != nil {
		return err
	}
	logf("serving %s at %s, ops at %s", s.data, node.url, node.opsURL)

	if s.api, err = retailer.NewClient(client.Config{URL: node.url, AppID: appID, AppToken: appToken}); err != nil {
		return errors.Join(err, node.stop())
	}

	s.node = node
	s.nodes, s.pids = []*scrip{node}, node.pids()
	s.addr = strings.TrimPrefix(node.url, "http://")

	return nil
}

func (s *shopServer) stop() error { return s.end((*scrip).stop) }
func (s *shopServer) kill() error { return s.end((*scrip).kill) }

func (s *shopServer) end(how func(*scrip) error) error {
	node := s.node
	if node == nil {
		return nil
	}

	s.node = nil
	s.api.Close()
	node.release()

	return how(node)
}

func (s *shopServer) get(ctx context.Context, path string) (string, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.node.url+path, nil)
	if err != nil {
		return "", err
	}
	req.Header = http.Header{"X-App-Id": {appID}, "X-App-Token": {appToken}}

	return fetchText(req)
}

// awaitIndexes waits for the search indexes, which are built in the background.
func (s *shopServer) awaitIndexes(ctx context.Context) error {
	for _, path := range []string{"/v1/products?search=absent", "/v1/campaigns?search=absent"} {
		err := s.node.await(ctx, startWait, func(ctx context.Context) error {
			_, err := s.get(ctx, path)
			return err
		})
		if err != nil {
			return err
		}
	}

	if err := s.node.awaitEvery(ctx, startWait, time.Second, s.checkViewsUpgraded); err != nil {
		return err
	}

	_, err := s.usageWhenIdle(ctx)

	return err
}

// checkViewsUpgraded fails during an upgrade of the views, which can outlast idleWait.
func (s *shopServer) checkViewsUpgraded(ctx context.Context) error {
	const metric = "\nscrip_views_upgrade_remaining_records " // earlier releases lack it

	text, err := s.node.ops(ctx, "/metrics")
	if strings.Contains(text, metric) && !strings.Contains(text, metric+"0\n") {
		return errors.New("the views are being upgraded")
	}

	return err
}
