package views

import (
	"fmt"
	"math"

	"github.com/cockroachdb/pebble/v2"
)

// ByCampaign sums one interval for the project and each given campaign, in one snapshot. from and
// until are like the edges of Spans. It is fastest for campaigns in ascending order.
func (v *Views) ByCampaign(project uint32, campaigns []uint32, from, until int64) (whole Bucket, each []Bucket, asOf int64, err error) {
	each = make([]Bucket, len(campaigns))

	whole, asOf, err = v.readCampaignMinutes(project, from, until, func(shards []campaignMinutes) error {
		for s := range shards {
			for i, campaign := range campaigns {
				shards[s].seek(campaign)
				if err := shards[s].addTo(&each[i], campaign); err != nil {
					return err
				}
			}
		}

		return nil
	})

	return whole, each, asOf, err
}

// EachCampaign is ByCampaign for all campaigns with activity in the interval, in ascending order.
// Campaign 0 covers standalone codes. visit must not retain sum or query the views.
func (v *Views) EachCampaign(project uint32, from, until int64, visit func(campaign uint32, sum *Bucket)) (whole Bucket, asOf int64, err error) {
	return v.readCampaignMinutes(project, from, until, func(shards []campaignMinutes) error {
		for s := range shards {
			shards[s].seek(0)
		}

		var sum Bucket
		for {
			campaign := uint32(afterCampaigns)
			for s := range shards {
				campaign = min(campaign, shards[s].nextCampaign())
			}
			if campaign == afterCampaigns {
				return nil
			}

			sum = Bucket{}
			for s := range shards {
				if err := shards[s].addTo(&sum, campaign); err != nil {
					return err
				}
			}
			visit(campaign, &sum)
		}
	})
}

// readCampaignMinutes calls read with an iterator for each shard, and returns the project's sum.
// Closing the snapshot reports the iterators' errors.
func (v *Views) readCampaignMinutes(project uint32, from, until int64, read func([]campaignMinutes) error) (whole Bucket, asOf int64, err error) {
	if from < 0 || until <= from {
		return whole, 0, fmt.Errorf("%w: sums from %d until %d", ErrQuery, from, until)
	}

	first, end := minuteOf(from), minuteOf(until-1)+1

	err = v.readReports(func(sn *snapshot) error {
		asOf = sn.asOf

		shards := make([]campaignMinutes, len(v.followers))
		for i := range shards {
			if err := sn.minutes(i, projectScope(project), from, until, func(_ int64, m *Bucket) { whole.add(m) }); err != nil {
				return err
			}

			it, err := sn.s.NewIter(&pebble.IterOptions{
				LowerBound:      appendMinute(nil, i, campaignScope(project, 0), 0),
				UpperBound:      appendMinute(nil, i, campaignScope(project, afterCampaigns), 0),
				PointKeyFilters: minuteFilter(first, end),
			})
			if err != nil {
				return err
			}

			sn.iters = append(sn.iters, it)
			shards[i] = campaignMinutes{it: it, shard: i, project: project, first: first, end: end}
		}

		return read(shards)
	})

	return whole, asOf, err
}

// afterCampaigns is above every campaign ordinal.
const afterCampaigns = math.MaxUint32

// campaignMinutes iterates over one shard's minutes in [first, end), by campaign.
type campaignMinutes struct {
	it         *pebble.Iterator
	shard      int
	project    uint32
	first, end uint32
	key        []byte // reused by seek
}

// seek moves to a campaign's first minute in the interval. After an error it does nothing, since
// seeking would clear the error.
func (c *campaignMinutes) seek(campaign uint32) {
	if c.it.Error() != nil {
		return
	}

	c.key = appendMinute(c.key[:0], c.shard, campaignScope(c.project, campaign), c.first)
	c.it.SeekGE(c.key)
}

// nextCampaign skips minutes outside the interval. It returns the campaign that it stops at, or
// afterCampaigns.
func (c *campaignMinutes) nextCampaign() uint32 {
	for c.it.Valid() {
		switch campaign, minute := splitCampaignMinute(c.it.Key()); {
		case minute < c.first:
			c.seek(campaign)
		case minute >= c.end:
			c.seek(campaign + 1)
		default:
			return campaign
		}
	}

	return afterCampaigns
}

// addTo consumes the minutes at the current position that belong to a campaign.
func (c *campaignMinutes) addTo(sum *Bucket, campaign uint32) error {
	for ok := c.it.Valid(); ok; ok = c.it.Next() {
		owner, minute := splitCampaignMinute(c.it.Key())
		if owner != campaign || minute >= c.end {
			break
		}

		var m Bucket
		if err := m.decode(c.it.Value()); err != nil {
			return err
		}
		sum.add(&m)
	}

	return nil
}
