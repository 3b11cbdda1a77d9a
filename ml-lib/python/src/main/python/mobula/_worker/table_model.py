"""The model of a table's pool. Batches arrive and leave in Arrow's streaming format."""

from __future__ import annotations

import importlib
import sys
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from mobula._worker.targets import resolve


class TableModel:
    """Makes the user's object once, and calls it with each batch."""

    def __init__(self, target: str, arguments: dict[str, Any]) -> None:
        try:
            self._pa: Any = importlib.import_module("pyarrow")
        except ModuleNotFoundError:
            raise ModuleNotFoundError("A table's batches need pyarrow. Add it to the project's requirements") from None
        self._target = target
        found = resolve(target)
        self._model = found(**arguments) if isinstance(found, type) else partial(found, **arguments)
        if not callable(self._model):
            raise TypeError(f"{target} needs a method __call__(self, batch)")

    def map(self, batch: memoryview, columns: bytes) -> memoryview:
        """Returns one record batch with exactly the declared columns, without a schema."""
        pa = self._pa
        schema = pa.ipc.read_schema(pa.py_buffer(columns))
        given = pa.ipc.open_stream(pa.py_buffer(batch)).read_all()
        result = self._columns(self._model(given))
        if sorted(result) != sorted(schema.names):
            raise ValueError(
                f"{self._target} has returned the columns {list(result)}, but the table declares {schema.names}"
            )
        arrays = [self._array(field, self._with_nan(field, result[field.name], given)) for field in schema]
        lengths = {name: len(array) for name, array in zip(schema.names, arrays, strict=True)}
        if len(set(lengths.values())) > 1:
            raise ValueError(f"{self._target} has returned columns of different lengths: {lengths}")
        rows = pa.RecordBatch.from_arrays(arrays, names=schema.names)
        rows.validate(full=True)  # DuckDB trusts these bytes
        return memoryview(rows.serialize()).cast("B")

    def close(self) -> None:
        getattr(self._model, "close", lambda: None)()

    def _columns(self, result: Any) -> Mapping[str, Any]:
        pa = self._pa
        if _is_pandas(result, "DataFrame"):
            return self._named([str(name) for name in result.columns], [column for _, column in result.items()])
        if isinstance(result, pa.Table | pa.RecordBatch):
            return self._named(result.column_names, result.columns)
        if isinstance(result, Mapping):
            return result
        raise TypeError(
            f"{self._target} has returned a {type(result).__name__}."
            " Return an Arrow table, a pandas DataFrame, or a dict with an array for each column"
        )

    def _named(self, names: list[str], columns: list[Any]) -> Mapping[str, Any]:
        if len(set(names)) < len(names):
            raise ValueError(f"{self._target} has returned two columns of one name: {names}")
        return dict(zip(names, columns, strict=True))

    def _with_nan(self, field: Any, values: Any, batch: Any) -> Any:
        """In pandas, NaN also stands for null, and Arrow takes it so. That would change a NaN of the batch."""
        if not _is_pandas(values, "Series") or not self._floats(self._pa.array([], field.type)):
            return values
        is_passed_on = field.name in batch.column_names
        sources = [batch[field.name]] if is_passed_on else batch.columns
        floats = [part for column in sources for chunk in column.chunks for part in self._floats(chunk)]
        if not any(map(_has_nan, floats)):
            return values
        with suppress(self._pa.ArrowException):  # NaN in place of a list or a struct, which can only mean null
            exact = self._pa.array(values, from_pandas=False)
            if not any(map(_has_nan, self._floats(exact))):
                return values
            if is_passed_on and not any(part.null_count for part in floats):
                return exact
        raise ValueError(
            f"The column {field.name} of {self._target} has NaN, which in pandas may be a null or a NaN of the batch."
            " Return an Arrow table, or a dict of NumPy arrays"
        )

    def _floats(self, array: Any) -> list[Any]:
        """The arrays of floats within an array."""
        types = self._pa.types
        if types.is_struct(array.type):
            return [part for member in array.flatten() for part in self._floats(member)]
        if types.is_list(array.type) or types.is_large_list(array.type) or types.is_fixed_size_list(array.type):
            return self._floats(array.flatten())
        return [array] if types.is_floating(array.type) else []

    def _array(self, field: Any, values: Any) -> Any:
        """Converts the values to the declared type, unless that would change their meaning."""
        pa = self._pa
        if isinstance(values, pa.ChunkedArray) and values.num_chunks == 1 and values.type == field.type:
            return values.chunk(0)  # combine_chunks would copy it
        try:
            array = self._arrow(values)
            if len(array) == 0:
                return pa.array([], field.type)
            if pa.types.is_dictionary(array.type):
                array = array.dictionary_decode()
            if not self._fits(array.type, field.type):
                raise TypeError(f"its values have the type {array.type}")
            return array.cast(field.type)
        except (TypeError, ValueError, OverflowError, pa.ArrowException) as error:
            raise ValueError(
                f"The column {field.name} of {self._target} does not fit its declared type {field.type}: {error}"
            ) from None

    def _arrow(self, values: Any) -> Any:
        pa = self._pa
        if isinstance(values, pa.ChunkedArray):
            return values.combine_chunks()
        if isinstance(values, str | bytes | Mapping):
            raise TypeError(f"it is one {type(values).__name__}, not an array")
        if hasattr(values, "detach"):  # a tensor of PyTorch
            values = values.detach().cpu().numpy()
        if getattr(values, "ndim", 1) > 1:
            inner = self._arrow(values.reshape(values.shape[0] * values.shape[1], *values.shape[2:]))
            return pa.FixedSizeListArray.from_arrays(inner, values.shape[1])
        return values if isinstance(values, pa.Array) else pa.array(values)

    def _fits(self, given: Any, declared: Any) -> bool:
        """Whether both types hold the same kind of values. Arrow would also cast a time to a date, or 7 to true."""
        types = self._pa.types
        if types.is_null(given) or given == declared:
            return True
        if types.is_struct(given) and types.is_struct(declared):
            names = [[field.name for field in struct] for struct in (given, declared)]
            return names[0] == names[1] and all(
                self._fits(one.type, other.type) for one, other in zip(given, declared, strict=True)
            )
        if types.is_timestamp(given) and types.is_timestamp(declared):
            return (given.tz is None) == (declared.tz is None)
        if types.is_map(given) and types.is_map(declared):
            return self._fits(given.key_type, declared.key_type) and self._fits(given.item_type, declared.item_type)

        def both(*kinds: str) -> bool:
            return all(any(getattr(types, f"is_{kind}")(one) for kind in kinds) for one in (given, declared))

        if both("list", "large_list", "fixed_size_list"):
            return self._fits(given.value_type, declared.value_type)
        return (
            both("integer", "floating")
            or both("integer", "decimal")
            or both("string", "large_string")
            or both("binary", "large_binary", "fixed_size_binary")
            or both("date")
            or both("time")
        )


def _is_pandas(value: Any, name: str) -> bool:
    return "pandas" in sys.modules and isinstance(value, getattr(sys.modules["pandas"], name))


def _has_nan(floats: Any) -> bool:
    return bool(floats.is_nan().true_count)
