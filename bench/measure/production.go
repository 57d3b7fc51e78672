package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// productionSystem runs a binary with continuous backup, and with a webhook for paid orders. Its
// workload must have a production retailer.
func productionSystem(binary string) system {
	return system{systemScrip, func(ctx context.Context, t *target, w *workload, dir string) error {
		server := scripSystem(systemScrip, binary, "--backup-to", filepath.Join(dir, "backup"), "--webhook-networks", "127.0.0.0/8")
		if err := server.start(ctx, t, w, dir); err != nil {
			return err
		}

		var webhooks atomic.Int64

		receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { webhooks.Add(1) }))
		t.closers = append(t.closers, func() error {
			receiver.Close()
			return nil
		})

		node := t.nodes[0]
		t.checkBacklog = func(ctx context.Context) error {
			if got, want := webhooks.Load(), t.acks.Acknowledged; got != want {
				return fmt.Errorf("%d webhooks for %d paid orders", got, want)
			}

			return node.checkConsumers(ctx)
		}

		return node.addWebhook(ctx, receiver.URL)
	}}
}

// checkConsumers returns an error while points or other effects of orders are outstanding.
func (s *scrip) checkConsumers(ctx context.Context) error {
	text, err := s.ops(ctx, "/metrics")
	if err != nil {
		return err
	}

	lag, err := sumMetric(text, "scrip_engine_consumer_lag_seconds")
	if lag > 0 {
		return fmt.Errorf("the journal's consumers are %.1f s behind", lag)
	}

	return err
}

func (s *scrip) addWebhook(ctx context.Context, targetURL string) error {
	api, err := client.New(client.Config{URL: s.url, AppID: appID, AppToken: appToken})
	if err != nil {
		return err
	}
	defer api.Close()

	project, err := api.Project(ctx)
	if err != nil {
		return err
	}

	body := fmt.Sprintf(`{"target_url":%q,"events":[%q]}`, targetURL, wire.EventOrderPaid)

	request, err := http.NewRequestWithContext(ctx, http.MethodPost, s.url+"/management/v1/projects/"+project.ID+"/webhooks", strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header = http.Header{"X-App-Id": {appID}, "X-App-Token": {appToken}, "Content-Type": {"application/json"}}
	request.Close = true

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}

	text, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("create a webhook: status %d: %s", response.StatusCode, text)
	}

	return errors.Join(err, response.Body.Close())
}
