package jobs

import (
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Limits and their reasons (P10).
const (
	// AtOnceDefault is the default job concurrency. It provides fairness between projects; more
	// would not add throughput.
	AtOnceDefault = 4
	// chunksInFlight lets one chunk be applied while the next is written.
	chunksInFlight = 2
	// concurrencyMax bounds memory: a job holds up to five chunks per shard.
	concurrencyMax = 32
	// concurrencyMin leaves a slot for small jobs.
	concurrencyMin = 2
	// rowConcurrency is enough to fill a log entry while the previous one is written.
	rowConcurrency = 256
	// UndoableMax is the number of bulk updates that can be undone, and of bulk deletions that list
	// their codes. Each retains a file of up to a few hundred bytes per code.
	UndoableMax = 10
	// UploadsMax limits concurrent uploads.
	UploadsMax = 16
	// RowsMax limits rows per file, so tiny rows cannot fill the disk with rejects. It is twice
	// what UploadBytesMax was sized for.
	RowsMax = 20_000_000
	// JSONBytesMax limits JSON files, which are held in memory, to about 250,000 rows. CSV is
	// streamed, up to coupon.UploadBytesMax.
	JSONBytesMax = 32 << 20
	// smallCodesMax and smallFileBytesMax admit sub-second jobs to the reserved slot.
	smallCodesMax     = 20_000
	smallFileBytesMax = 1 << 20
	// rejectFilesMax limits retained reject lists. The oldest is removed first.
	rejectFilesMax = 200
	// rejectsRetention is bounded because lists may name erased customers.
	rejectsRetention = 30 * 24 * time.Hour
	// rejectsDetailedBytesMax allows details for about 100,000 rows. Later rows take two bytes
	// each.
	rejectsDetailedBytesMax = 16 << 20
	// rejectsKeptBytesMax limits the total size of finished jobs' lists.
	rejectsKeptBytesMax = 256 << 20
	// RejectsBytesMax is the worst-case disk usage of reject lists with AtOnceDefault running jobs.
	RejectsBytesMax = rejectsKeptBytesMax + AtOnceDefault*(rejectsDetailedBytesMax+RowsMax*2)
	// briefRowsMax rows of four bytes fill half of rejectLineBytesMax in base64.
	briefRowsMax = 1500
	// rejectLineBytesMax fits a fully escaped code, reason and details.
	rejectLineBytesMax = 16 << 10
	detailsBytesMax    = 300
	// drawsSpareMax is the collisions allowed beyond the requested count. A safe pattern collides
	// once per coupon.SafeShare draws.
	drawsSpareMax = 1000
	// redrawsMax limits consecutive draws of reserved words.
	redrawsMax = 1000
	// chunkBytesMax leaves space for the command's headers and framing.
	chunkBytesMax = coupon.ImportChunkBytesMax - 512
)

const (
	// progressInterval rate-limits progress reports, each of which is a catalog log entry.
	progressInterval = time.Second
	// Exponential backoff: fast enough for a leader change, slow enough for a full disk.
	backoffMin = 10 * time.Millisecond
	backoffMax = time.Second
	// diskBackoffMax is longer because resuming rereads the file.
	diskBackoffMax = 10 * time.Second
	// throttlePerWrite is the cost of a lightly batched redemption on two CPUs. At throttleMax per chunk,
	// a job still writes about 40,000 codes per second.
	throttlePerWrite = 100 * time.Microsecond
	throttleMax      = 20 * time.Millisecond
	// throttleRows rows take about 1 ms to analyze. The uploader is waiting, so pauses are short.
	throttleRows   = 1000
	rowThrottleMax = 2 * time.Millisecond
)
