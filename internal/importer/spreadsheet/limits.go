package spreadsheet

// The bounds of a workbook. It is packed, so that a small file can hold a lot: what its directory
// says is checked before anything is unpacked, and again while it is.
const (
	// sheetBytesMax of XML are a full sheet of 1,048,576 rows with about twenty filled cells each.
	sheetBytesMax = 1 << 30

	// unpackedBytesMax bounds what is read of all parts together, since a workbook can name one part
	// often: the sheet, the texts, and the beginnings of other sheets.
	unpackedBytesMax = 3 * sheetBytesMax

	// textsBytesMax bounds the texts that the cells of all sheets share, with four bytes beside each. They
	// are the only part of a workbook that is held in memory: 60 bytes of text that no other row has, for
	// each row of a full sheet.
	textsBytesMax = 64 << 20

	// partBytesMax bounds the other parts that are read: the list of sheets, and the formats.
	partBytesMax = 32 << 20

	// sheetsMax and formatsMax are beyond what people make, and bound what such a part fills.
	sheetsMax  = 1000
	formatsMax = 64 << 10 // what Excel allows

	// mergedMax bounds the cells of a sheet that are merged over rows, to some 15 MB.
	mergedMax = 250_000

	// depthMax bounds the elements around an element. Those of lists of sheets and formats have five.
	depthMax = 100
)
