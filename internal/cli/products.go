package cli

type productsCmd struct {
	Import productsImportCmd `cmd:"" help:"Create or update products or SKUs from a CSV or Excel file."`
}

type productsImportCmd struct {
	listFlags
	File string `arg:"" help:"CSV or .xlsx file with a header row and a source_id column. Prices are in major units, such as 12.50."`
	SKUs bool   `name:"skus" help:"Import SKUs. Also requires a product_id column."`
}

// Run uploads the file and waits for the job. It is idempotent.
func (c *productsImportCmd) Run(a *app) error {
	if c.SKUs {
		return c.run(a, "skus", "scrip products import --skus", c.File)
	}
	return c.run(a, "products", "scrip products import", c.File)
}
