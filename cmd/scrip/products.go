package main

type productsCmd struct {
	Import productsImportCmd `cmd:"" help:"Change or create products, or their SKUs, from a CSV file or a workbook."`
}

type productsImportCmd struct {
	listFlags
	File string `arg:"" help:"CSV or .xlsx file with a header row; the column source_id is required. Prices are like 12.50."`
	SKUs bool   `name:"skus" help:"The rows are SKUs; the column product_id is required, too."`
}

// Run uploads the file and follows the job. The same file again changes nothing.
func (c *productsImportCmd) Run(a *app) error {
	if c.SKUs {
		return c.run(a, "skus", "scrip products import --skus", c.File)
	}
	return c.run(a, "products", "scrip products import", c.File)
}
