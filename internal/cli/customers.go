package cli

type customersCmd struct {
	Import customersImportCmd `cmd:"" help:"Create or update customers from a CSV or Excel file."`
	Export customersExportCmd `cmd:"" help:"Export all customers to a file that any Scrip server can import."`
}

type customersImportCmd struct {
	listFlags
	File string `arg:"" help:"CSV or .xlsx file with a header row; each row has a source_id, email, phone or name."`
}

// Run uploads the file and waits for the job. It is idempotent.
func (c *customersImportCmd) Run(a *app) error {
	return c.run(a, "customers", "scrip customers import", c.File)
}

type customersExportCmd struct {
	connection
	File string `arg:"" optional:"" default:"-" help:"Output file, or - for standard output."`
}

// Run writes every column that an import reads.
func (c *customersExportCmd) Run(a *app) error {
	export := exportCmd{connection: c.connection, Object: "customer", Format: "csv", Output: c.File, Fields: []string{
		"id", "source_id", "name", "description", "email", "phone", "birthdate", "birthday", "address_line_1", "address_line_2",
		"address_postal_code", "address_city", "address_state", "address_country", "metadata"}}
	return export.Run(a)
}
