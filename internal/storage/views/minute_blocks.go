package views

import (
	"encoding/binary"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
)

// minuteProperty names the range of minutes that Pebble stores with each block and table. Minute keys
// sort by campaign, so without it a report on one month would read every campaign's history.
// Tables that lack the property are read in full.
const minuteProperty = "minutes"

func newMinuteCollector() pebble.BlockPropertyCollector {
	return sstable.NewBlockIntervalCollector(minuteProperty, minuteMapper{}, nil)
}

// minuteFilter skips blocks without a minute in [first, end). Keys outside that range may still
// appear, and their values may be outdated.
func minuteFilter(first, end uint32) []pebble.BlockPropertyFilter {
	return []pebble.BlockPropertyFilter{sstable.NewBlockIntervalFilter(minuteProperty, uint64(first), uint64(end), nil)}
}

type minuteMapper struct{}

func (minuteMapper) MapPointKey(key sstable.InternalKey, _ []byte) (sstable.BlockInterval, error) {
	if len(key.UserKey) != campaignMinuteBytes || key.UserKey[0] != keyMinute {
		return sstable.BlockInterval{}, nil
	}

	_, minute := splitCampaignMinute(key.UserKey)

	return sstable.BlockInterval{Lower: uint64(minute), Upper: uint64(minute) + 1}, nil
}

func (minuteMapper) MapRangeKeys(sstable.Span) (sstable.BlockInterval, error) {
	return sstable.BlockInterval{}, nil
}

// campaignMinuteBytes is the length of a campaign's minute key: kind and shard, scope, and minute.
const campaignMinuteBytes = 3 + 9 + 4

func splitCampaignMinute(key []byte) (campaign, minute uint32) {
	return binary.BigEndian.Uint32(key[campaignMinuteBytes-8:]), binary.BigEndian.Uint32(key[campaignMinuteBytes-4:])
}
