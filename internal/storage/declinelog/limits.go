package declinelog

import "time"

// Limits (P10).
const (
	// RetentionDays covers a month, with a few days to spare for reporting.
	RetentionDays = 35
	// DefaultRecords holds a busy minute, or seconds of a burst, in 5 MB.
	DefaultRecords = 10_000
	// guessedShare makes the unknown-code ring a quarter of the main one, enough to show a
	// customer's typos.
	guessedShare = 4
	// FlushInterval bounds what a crash can lose. One small fsync per second is negligible next to
	// the log's.
	FlushInterval = time.Second

	// recordsMax keeps a scan of the ring in the tens of milliseconds.
	recordsMax = 1_000_000

	// ringLogGrowthMax is the growth of the ring's file that triggers compaction. Full rings take
	// about 3 MB, and at most 12 MB.
	ringLogGrowthMax = 16 << 20
	// expiryIntervalMillis is how often records beyond the retention period are removed.
	expiryIntervalMillis = 60 * minuteMillis

	// stripes keeps contention low even with every core recording.
	stripes = 16
	// stripeCountersMax limits a stripe's counters between flushes: 500 campaigns with four reasons
	// each.
	stripeCountersMax = 2048

	// segmentCountersMax limits the in-memory segment to about 6 MB. It is rotated at half this
	// count.
	segmentCountersMax = 64 << 10
	// segmentBytesMax is the file size at which a segment is compacted and rotated.
	segmentBytesMax = 4 << 20
	// segmentMinutesMax is a segment's time span, and thus the granularity of retention.
	segmentMinutesMax = 24 * 60
	// segmentReadBytesMax limits reads, with headroom for files from later versions.
	segmentReadBytesMax = 32 << 20
	// diskBytesMax fits eight million 8-byte counters: 160 per minute for 35 days.
	diskBytesMax = 64 << 20
	// blockCountersMax keeps a block, the unit of a checksum, below 128 KiB.
	blockCountersMax = 4096
	// gapsMax allows for a crash every hour for a month.
	gapsMax = 1000

	// rowsMax fits about a day by minute with seven reasons.
	rowsMax = 10_000
	// readTriesMax limits retries when daily retention deletes a file during a query.
	readTriesMax = 5

	// Record string limits. The tail is four runes; the others match the request limits.
	tailBytesMax      = 16
	orderBytesMax     = 255
	requestIDBytesMax = 128
)

const (
	minuteMillis     = 60_000
	retentionMinutes = RetentionDays * 24 * 60
	retentionMillis  = retentionMinutes * minuteMillis
	flushSeconds     = int64(FlushInterval / time.Second)
)
