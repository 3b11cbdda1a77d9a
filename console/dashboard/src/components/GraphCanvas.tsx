import { useId, type ReactNode } from 'react';
import type { Schemas } from '../api/client';
import './GraphCanvas.css';

interface GraphCanvasProps {
  label: string;
  width: number;
  height: number;
  edges: Schemas['GraphEdge'][];
  /** The nodes, with the class `graph-node`. */
  children: ReactNode;
}

/** A graph that the server has laid out. Put it into an element with the class `graph`, which scrolls. */
export function GraphCanvas({ label, width, height, edges, children }: GraphCanvasProps) {
  const arrow = useId();
  return (
    <svg width={width} height={height} role="group" aria-label={label}>
      <marker id={arrow} viewBox="0 0 8 8" refX="8" refY="4" markerWidth="6" markerHeight="6" orient="auto">
        <path className="graph-arrow" d="M0 0L8 4L0 8z" />
      </marker>
      {children}
      {edges.map((edge, index) => (
        <path key={index} className="graph-edge" d={edge.path} markerEnd={edge.arrow ? `url(#${arrow})` : undefined} />
      ))}
    </svg>
  );
}
