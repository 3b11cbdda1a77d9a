name: embed-documents
python: {project: model, preload: [torch, transformers.models.bert.modeling_bert]}
catalog:
  assets:
    documents: {path: documents/*.txt, format: bytes}
    embeddings: {path: out/embeddings, format: parquet}
steps:
  embed:
    table:
      read: documents
      map: embed:Embedder
      with: {model_name: sentence-transformers/all-MiniLM-L6-v2}
      columns: {path: VARCHAR, text: VARCHAR, embedding: "FLOAT[384]"}
      actors: 2
      batch: 8
    produces: embeddings
