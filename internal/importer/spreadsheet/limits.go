package spreadsheet

// Workbook limits guard against ZIP bombs. Sizes are checked before and during decompression.
const (
	// sheetBytesMax fits 1,048,576 rows of about 20 cells.
	sheetBytesMax = 1 << 30

	// unpackedBytesMax limits total decompression, since a part can be referenced repeatedly.
	unpackedBytesMax = 3 * sheetBytesMax

	// sharedStringsBytesMax limits the in-memory shared strings, plus four bytes each. It allows 60 unique
	// bytes per row of a full sheet.
	sharedStringsBytesMax = 64 << 20

	// partBytesMax limits other parts, such as the sheet list and styles.
	partBytesMax = 32 << 20

	// sheetsMax and formatsMax bound the memory for those parts.
	sheetsMax  = 1000
	formatsMax = 64 << 10 // Excel's limit

	// mergedMax limits vertical merges to about 15 MB.
	mergedMax = 250_000

	// depthMax limits XML nesting. Real files need five levels.
	depthMax = 100
)
