import sys
from pathlib import Path

import mobula


class RentModel:
    def __init__(self, file):
        self.year, self.base, self.per_square_metre = map(float, Path(file).read_text().split(","))

    def estimate(self, flat):
        area = flat.get("area") if isinstance(flat, dict) else None
        if not isinstance(area, int | float) or area <= 0:
            raise mobula.BadInput("area must be above 0")
        return {"rent": round(self.base + self.per_square_metre * area), "year": int(self.year)}


if __name__ == "__main__":
    canary = {"canary": 20, "rollback_on_errors": {"share": 0.05, "watch": "10m"}}
    deployment = mobula.deploy(
        "rents",
        RentModel,
        model=Path(__file__).with_name(f"{sys.argv[1]}.csv"),
        post={"/rent": "estimate"},
        replicas=2,
        listen={"port": 8000},
        **(canary if "canary" in sys.argv else {}),
    )
    print(f"Serving {deployment.url()}/rent")
