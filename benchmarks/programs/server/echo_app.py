"""A FastAPI application that knows neither Mobula nor Ray."""

from fastapi import FastAPI
from pydantic import BaseModel

app = FastAPI()


class Point(BaseModel):
    x: int


@app.post("/noop")
async def echo(point: Point) -> Point:
    return point
