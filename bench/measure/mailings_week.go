package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"
)

const (
	mailingWait = 5 * time.Minute
	statusPoll  = 50 * time.Millisecond
	senders     = 64 // concurrent publications

	// checkoutInterval gives the 1,000 orders a second of a large sale.
	checkoutInterval = time.Millisecond
	checkoutsMax     = 256 // in flight
	baselineDuration = 4 * time.Second
)

func mailingPath(week int) string { return fmt.Sprint("/v1/campaigns/week-", week) }

// send assigns a new code to each member, as scrip publish does. The first mailing creates the members.
func (m *mailingsRun) send(ctx context.Context, s *scrip, week int) error {
	const campaign = `{"name":"week-%d","campaign_type":"DISCOUNT_COUPONS","type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER",` +
		discountJSON + `,"redemption":{"quantity":1},"code_config":{"length":12}}}`

	if _, err := s.post(ctx, "/v1/campaigns", fmt.Sprintf(campaign, week)); err != nil {
		return err
	}

	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: senders}}
	defer client.CloseIdleConnections()

	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	var running sync.WaitGroup

	for first := range int64(senders) {
		running.Go(func() {
			for member := first; member < m.codes && ctx.Err() == nil; member += senders {
				body := fmt.Sprintf(`{"campaign":"week-%d","customer":{"source_id":"member-%d"},"join_once":true}`, week, member)
				if _, err := s.requestWith(ctx, client, http.MethodPost, "/v1/publications", body); err != nil {
					fail(err)
				}
			}
		})
	}

	running.Wait()

	return context.Cause(ctx)
}

// period is the time from the first retired code of a mailing until the index has the last.
type period struct{ from, until time.Time }

// expire ends a week's campaign, and waits until its codes are retired.
func (m *mailingsRun) expire(ctx context.Context, s *scrip, week int) (retiring period, err error) {
	end := fmt.Sprintf(`{"expiration_date":%q}`, time.Now().Add(100*time.Millisecond).UTC().Format("2006-01-02T15:04:05.000Z"))
	if _, err := s.request(ctx, http.MethodPut, mailingPath(week), end); err != nil {
		return retiring, err
	}

	err = s.awaitEvery(ctx, mailingWait, statusPoll, func(ctx context.Context) error {
		status, err := s.state(ctx)
		if err != nil {
			return err
		}

		left := int64(week)*m.codes - status.Shards[0].Retired
		if left == m.codes {
			retiring.from = time.Now()
		}

		if left > 0 {
			return fmt.Errorf("%d codes are not retired", left)
		}

		lag, err := s.metric(ctx, "scrip_shard_retired_index_lag_slots")
		if err == nil && lag > 0 {
			err = fmt.Errorf("%v slots are not indexed", lag)
		}

		return err
	})
	retiring.until = time.Now()

	return retiring, err
}

// expireUnderLoad is expire during a sale. It returns the p99 of the checkouts while codes were retired,
// divided by that before.
func (m *mailingsRun) expireUnderLoad(ctx context.Context, s *scrip, week int) (float64, error) {
	code := fmt.Sprint("SALE-", week)
	if _, err := s.post(ctx, "/v1/vouchers/"+code, `{`+discountJSON+`,"redemption":{"quantity":null}}`); err != nil {
		return 0, err
	}

	if err := s.awaitIdle(ctx); err != nil {
		return 0, err
	}

	sale := startSale(ctx, s, code)
	before := period{from: time.Now().Add(time.Second), until: time.Now().Add(time.Second + baselineDuration)}

	select {
	case <-ctx.Done():
	case <-time.After(time.Until(before.until)):
	}

	retiring, err := m.expire(ctx, s, week)
	if err := errors.Join(err, sale.stop()); err != nil {
		return 0, err
	}

	usual, during := sale.p99(before), sale.p99(retiring)
	logf("p99 of checkouts: %v before, and %v in the %v of retirement", usual, during, retiring.until.Sub(retiring.from).Round(time.Millisecond))

	return float64(during) / float64(usual), nil
}

// steadySale sends redemptions at a fixed rate. Latency counts from the time that each was due.
type steadySale struct {
	done    chan struct{}
	running sync.WaitGroup

	mu        sync.Mutex
	checkouts []period
	err       error
}

func startSale(ctx context.Context, s *scrip, code string) *steadySale {
	const redemption = `{"redeemables":[{"object":"voucher","id":"%s"}],"order":{"source_id":"%[1]s-%d","amount":10000}}`

	sale := &steadySale{done: make(chan struct{})}
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: checkoutsMax}}
	inFlight := make(chan struct{}, checkoutsMax)

	checkOut := func(n int, due time.Time) {
		_, err := s.requestWith(ctx, client, http.MethodPost, "/v1/redemptions", fmt.Sprintf(redemption, code, n))
		<-inFlight

		sale.mu.Lock()
		defer sale.mu.Unlock()

		sale.checkouts = append(sale.checkouts, period{due, time.Now()})
		if sale.err == nil {
			sale.err = err
		}
	}

	sale.running.Go(func() {
		defer client.CloseIdleConnections()

		for n, due := 0, time.Now(); ; n, due = n+1, due.Add(checkoutInterval) {
			select {
			case <-sale.done:
				return
			case <-time.After(time.Until(due)):
			}

			inFlight <- struct{}{}
			sale.running.Go(func() { checkOut(n, due) })
		}
	})

	return sale
}

func (sale *steadySale) stop() error {
	close(sale.done)
	sale.running.Wait()

	return sale.err
}

// p99 returns that of the checkouts that were due in a period.
func (sale *steadySale) p99(in period) time.Duration {
	var latencies []time.Duration

	for _, checkout := range sale.checkouts {
		if checkout.from.After(in.from) && checkout.from.Before(in.until) {
			latencies = append(latencies, checkout.until.Sub(checkout.from))
		}
	}

	if len(latencies) == 0 {
		return 0
	}

	slices.Sort(latencies)

	return latencies[len(latencies)*99/100]
}
