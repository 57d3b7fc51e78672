package spreadsheet

import (
	"bytes"
	"strings"
)

// headBytes is enough to detect the file type.
const headBytes = 4 << 10

const saveAs = ": open it in a spreadsheet and save it as .xlsx or CSV UTF-8"

// otherKinds lists signatures of unsupported binary files.
var otherKinds = []struct{ begin, is string }{
	{"PK\x05\x06", "this is an empty ZIP archive"},
	{"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "this is an old Excel workbook (.xls), or one with a password" + saveAs},
	{"%PDF-", "this is a PDF: export the table from the source application as CSV or .xlsx"},
	{"\x1f\x8b", "this is a compressed file (gzip): unpack it first"},
	{"\x28\xb5\x2f\xfd", "this is a compressed file (Zstandard): unpack it first"},
	{"BZh", "this is a compressed file (bzip2): unpack it first"},
	{"\xfd7zXZ\x00", "this is a compressed file (xz): unpack it first"},
	{"7z\xbc\xaf\x27\x1c", "this is a 7-Zip archive: unpack it first"},
	{"Rar!\x1a\x07", "this is a RAR archive: unpack it first"},
	{"\x89PNG\r\n", "this is an image"},
	{"\xff\xd8\xff", "this is an image"},
	{"SQLite format 3\x00", "this is a database (SQLite): export the table as CSV"},
}

func otherKind(head []byte) string {
	for _, kind := range otherKinds {
		if bytes.HasPrefix(head, []byte(kind.begin)) {
			return kind.is
		}
	}
	return ""
}

// otherTexts lists lowercase prefixes of unsupported text files.
var otherTexts = []struct{ begin, is string }{
	{"<!doctype html", "this is a web page (HTML), despite its file name" + saveAs},
	{"<html", "this is a web page (HTML), despite its file name" + saveAs},
	{"<head", "this is a web page (HTML), despite its file name" + saveAs},
	{"<meta", "this is a web page (HTML), despite its file name" + saveAs},
	{"<style", "this is a web page (HTML), despite its file name" + saveAs},
	{"<table", "this is a web page (HTML), despite its file name" + saveAs},
	{"<?xml", "this is XML, despite its file name" + saveAs},
	{"mime-version:", "this is a web archive (.mht), despite its file name" + saveAs},
	{`{\rtf`, "this is a text document (RTF)" + saveAs},
	{"id;pwxl", "this is a SYLK file (.slk)" + saveAs},
	{"[{", "this is JSON, not CSV: use the extension .json, or send it with Content-Type: application/json"},
	{`{"`, "this is JSON, not CSV: use the extension .json, or send it with Content-Type: application/json"},
}

func otherText(text string) string {
	begin := strings.ToLower(strings.Join(strings.Fields(text[:min(len(text), headBytes)]), " "))
	begin = strings.ReplaceAll(strings.ReplaceAll(begin, "[ {", "[{"), `{ "`, `{"`)
	for _, kind := range otherTexts {
		if strings.HasPrefix(begin, kind.begin) {
			return kind.is
		}
	}
	return ""
}
