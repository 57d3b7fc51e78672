package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"log"
	"os"
	"path/filepath"
)

func main() {
	log.SetFlags(0)
	docs := flag.String("docs", "", "the folder of the pages")
	source := flag.String("wire", "", "the folder of package wire")
	flag.Parse()
	if err := write(*docs, *source); err != nil {
		log.Fatal(err)
	}
}

func write(docs, source string) error {
	descriptions, err := readComments(filepath.Join(source, "event.go"))
	if err != nil {
		return err
	}
	schemas, err := eventSchemas(descriptions)
	if err != nil {
		return err
	}
	if err := writeJSON(filepath.Join(docs, schemaFile), schemas); err != nil {
		return err
	}
	return writeJSON(filepath.Join(docs, "asyncapi.json"), asyncAPI())
}

func writeJSON(path string, v any) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", " ")
	if err := e.Encode(v); err != nil {
		return err
	}
	return os.WriteFile(path, b.Bytes(), 0o644)
}
