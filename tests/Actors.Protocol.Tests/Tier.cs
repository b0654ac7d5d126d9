[assembly: Trait("Tier", "Product")]
